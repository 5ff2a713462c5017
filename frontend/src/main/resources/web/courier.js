// The couriers' page.

import {loginForm, whoIsIn} from './accounts/login.js';
import {jobsView} from './deliveries/jobs.js';
import {talkView} from './orders/talk-view.js';
import {account, onSession} from './shared/api.js';
import {startBanner} from './shared/banner.js';
import {h, notice} from './shared/dom.js';
import {go, start} from './shared/router.js';

const main = document.getElementById('main');

async function loginView({again}) {
  const me = account();
  return [
    h('h1', {}, 'Courier'), whoIsIn(again),
    me && notice('warn', h('p', {}, `${me.name} is not a courier. Log in with a courier's account, or sign up for one.`)),
    h('p', {class: 'soft'}, 'Sign up with a name and a password, and you can deliver at once.'),
    loginForm({role: 'COURIER', done: again}),
  ];
}

const forCouriers = view => context => account()?.role === 'COURIER' ? view(context) : loginView(context);

document.querySelector('.skip').addEventListener('click', event => {
  event.preventDefault();
  main.focus();
});
startBanner(document.getElementById('banner'));
start(main, {'': forCouriers(jobsView), order: forCouriers(talkView)}, 'Grapevine');
onSession((me, why) => why && go('#/'));
