package grapevine.ordering.messages;

/** The kinds of threads that messages belong to. */
public enum ThreadKind {
  /** About one order, between the people involved in it. */
  ORDER,
  /** Between two accounts. */
  DIRECT,
  /** From one person to many, who cannot answer in this thread. */
  BROADCAST
}
