package dev.loupe.kafka;

/** The cluster did not start, refused a call, or a wait timed out. */
public final class LoupeException extends RuntimeException {
  private static final long serialVersionUID = 1;

  LoupeException(String message) {
    super(message);
  }

  LoupeException(String message, Exception cause) {
    super(message + " (" + cause + ")", cause);
    if (cause instanceof InterruptedException) Thread.currentThread().interrupt();
  }
}
