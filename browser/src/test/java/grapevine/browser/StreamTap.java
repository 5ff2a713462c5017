package grapevine.browser;

/** Lets a test see, delay and refuse what a tab reads from {@code /v1/events}. */
final class StreamTap {
  /**
   * For {@link Browser#beforePages}. It makes {@code tap}: {@code asked} has the requests, {@code
   * open()} those that the page has not ended, and {@code passed} all text that the page got. While
   * {@code held} is a list, text collects there instead, and {@code pass(text)} hands some on.
   * {@code refuse(url)} may return a response that replaces the front end's.
   */
  static final String SCRIPT =
      """
      {
        const real = window.fetch;
        window.tap = {asked: [], passed: '', held: null, refuse: () => null};
        tap.open = () => tap.asked.filter(each => !each.signal.aborted);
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
          const gate = new TransformStream({
            start: out => (tap.pass = text => ((tap.passed += text), out.enqueue(text))),
            transform: text => tap.held ? tap.held.push(text) : tap.pass(text),
          });
          return new Response(answer.body.pipeThrough(new TextDecoderStream()).pipeThrough(gate)
            .pipeThrough(new TextEncoderStream()), answer);
        };
      }
      """;

  private StreamTap() {}
}
