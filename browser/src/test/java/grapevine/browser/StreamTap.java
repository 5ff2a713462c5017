package grapevine.browser;

/** Lets a test see, delay and refuse what a tab reads from {@code /v1/events}. */
final class StreamTap {
  /**
   * For {@link Browser#beforePages}. It makes {@code tap}: {@code asked} has the requests, {@code
   * open()} those that the page has not ended, and {@code passed} all text that the page got. While
   * {@code held} is a list, events collect there instead, and {@code pass(text)} hands some on. The
   * reports of a side are never held, or the page would turn to other front ends after two seconds.
   * {@code refuse(url)} may return a response that replaces the front end's.
   */
  static final String SCRIPT =
      """
      {
        const real = window.fetch;
        window.tap = {asked: [], passed: '', held: null, refuse: () => null};
        tap.open = () => tap.asked.filter(each => !each.signal.aborted);
        const streams = [];
        const hand = (out, text) => ((tap.passed += text), out.enqueue(text));
        tap.pass = text => streams.filter(({signal}) => !signal.aborted).forEach(({out}) => hand(out, text));
        tap.problem = (status, problem, headers) => new Response(JSON.stringify(problem), {status, headers});
        window.fetch = async (url, options) => {
          if (!String(url).includes('/v1/events?')) {
            return real(url, options);
          }
          tap.asked.push({url, signal: options.signal, headers: options.headers});
          const answer = tap.refuse(url) ?? await real(url, options);
          if (!answer.ok) {
            return answer;
          }
          let rest = '';
          const gate = new TransformStream({
            start: out => streams.push({out, signal: options.signal}),
            transform: (text, out) => {
              const events = (rest + text).split('\\n\\n');
              rest = events.pop();
              for (const event of events.map(each => `${each}\\n\\n`)) {
                tap.held && !/^event: side$/m.test(event) ? tap.held.push(event) : hand(out, event);
              }
            },
          });
          return new Response(answer.body.pipeThrough(new TextDecoderStream()).pipeThrough(gate)
            .pipeThrough(new TextEncoderStream()), answer);
        };
      }
      """;

  private StreamTap() {}
}
