package org.martlet.common.runtime;

import java.io.EOFException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/// Finds the causes of failures, and describes them in words.
public final class Failures {
  private static final int MAX_CAUSES = 8;

  private Failures() {}

  /// The failure inside the exceptions in which futures wrap it, possibly several times.
  public static Throwable cause(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /// A description for people: never empty, and with the file if it is known. Many of the JDK's
  /// exceptions have no message, or only the name of a file.
  public static String inWords(Throwable failure) {
    return failure instanceof FileSystemException fault && fault.getFile() != null
        ? fault.getFile() + ": " + reason(fault)
        : reason(failure);
  }

  /// The description, followed by those of its causes that add something, on one line.
  public static String withCauses(Throwable failure) {
    StringBuilder text = new StringBuilder();
    Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .map(link -> inWords(cause(link)))
        .filter(words -> text.indexOf(words) < 0)
        .forEachOrdered(words -> text.append(text.isEmpty() ? "" : ": ").append(words));
    return text.toString().replaceAll("\\p{Cntrl}", " ");
  }

  /// Like [#inWords] without the file, for callers that have named it already.
  public static String reason(Throwable failure) {
    if (failure instanceof FileSystemException fault) {
      return reason(fault);
    }
    String message = failure.getMessage();
    if (message != null && !message.isBlank()) {
      return message;
    }
    return failure instanceof EOFException
        ? "the data ends too early"
        : failure.getClass().getSimpleName();
  }

  private static String reason(FileSystemException fault) {
    String reason = fault.getReason();
    if (reason != null && !reason.isBlank()) {
      return reason;
    }
    return switch (fault) {
      case NoSuchFileException e -> "there is no such file or directory";
      case AccessDeniedException e -> "permission denied";
      case FileAlreadyExistsException e -> "it exists already";
      case DirectoryNotEmptyException e -> "the directory is not empty";
      case NotDirectoryException e -> "it is not a directory";
      default -> fault.getClass().getSimpleName().replace("Exception", "");
    };
  }
}
