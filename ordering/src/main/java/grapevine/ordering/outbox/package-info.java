/** What the cluster does outside itself, such as calls of a provider: who does it, and when. */
package grapevine.ordering.outbox;
