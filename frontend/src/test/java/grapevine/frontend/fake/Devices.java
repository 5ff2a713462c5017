package grapevine.frontend.fake;

/** Browsers that subscribe to push messages. They all have the keys of RFC 8291's example. */
public final class Devices {
  private Devices() {}

  /**
   * The body of the request.
   *
   * @param more further fields, each after a comma, with ' for quotes
   */
  public static String of(String device, String purpose, String more) {
    return """
        {'endpoint':'https://push.example.com/%s','purpose':'%s','auth':'BTBZMqHH6r4Tts7J_aSIgg',
         'p256dh':'BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4'%s}
        """
        .formatted(device, purpose, more)
        .replace('\'', '"');
  }
}
