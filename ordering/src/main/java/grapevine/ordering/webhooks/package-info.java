/** The webhooks of tills and fleets: who has registered which, and what each is to be told. */
package grapevine.ordering.webhooks;
