package grapevine.api;

import grapevine.api.internal.Problem;
import grapevine.api.internal.RequestFailed;
import java.util.Optional;

/**
 * Thrown when a call has failed at every front end that could have answered it. Programs should
 * check {@link #code()}, which matches the code in the HTTP API's <a
 * href="https://www.rfc-editor.org/rfc/rfc9457">problem documents</a>. The message is meant for
 * display.
 */
public final class GrapevineException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String code;
  private final int status;
  private final String title;
  private final String detail;
  private final boolean isRetryable;
  private final String document;
  private final String key;

  /**
   * A problem that the program has found itself, or that a test of it needs.
   *
   * @param status the HTTP status that a front end would answer with, or 0
   */
  public GrapevineException(int status, String code, String title, String detail) {
    this(Problem.madeHere(status, code, title, detail), null);
  }

  GrapevineException(RequestFailed failure) {
    this(failure.problem(), failure.idempotencyKey());
  }

  private GrapevineException(Problem problem, String key) {
    super(problem.title() + " (" + problem.code() + "). " + problem.detail());
    this.code = problem.code();
    this.status = problem.status();
    this.title = problem.title();
    this.detail = problem.detail();
    this.isRetryable =
        code.equals(Problem.OUTCOME_UNKNOWN)
            || code.equals(Problem.UNREACHABLE)
            || problem.json().path("retryable").asBoolean();
    this.document = problem.document();
    this.key = key;
  }

  /**
   * The problem that a server has answered with.
   *
   * @throws IllegalArgumentException if the document is not JSON
   */
  public static GrapevineException fromJson(int status, String document) {
    return new GrapevineException(
        Problem.ofDocument(status, Request.parse(document), document), null);
  }

  /** The same problem, explained in the program's own words. {@link #json} stays as it is. */
  public GrapevineException withDetail(String explained) {
    return new GrapevineException(
        new Problem(status, code, title, explained, Request.parse(document), document), key);
  }

  /**
   * The code of the API, such as {@code PRICE_CHANGED}, or one of these: {@code UNREACHABLE} if no
   * front end answers and nothing was changed, {@code OUTCOME_UNKNOWN} if a write may have been
   * carried out, {@code NOT_AN_ANSWER} if the URL is not that of a front end. Later releases can
   * have more codes.
   */
  public String code() {
    return code;
  }

  /** The HTTP status of the last answer, or 0 if there was none. */
  public int status() {
    return status;
  }

  /**
   * Whether the same call can succeed later. It is safe to repeat: the same {@link Quote} or {@link
   * Request} is never carried out twice.
   */
  public boolean isRetryable() {
    return isRetryable;
  }

  /** The whole problem document, with all its fields, as JSON. */
  public String json() {
    return document;
  }

  /** A short, readable summary of the problem. */
  public String title() {
    return title;
  }

  /** A readable explanation of this occurrence. It can be empty. */
  public String detail() {
    return detail;
  }

  /** The idempotency key with which the failed write can be repeated; empty for a read. */
  public Optional<String> key() {
    return Optional.ofNullable(key);
  }
}
