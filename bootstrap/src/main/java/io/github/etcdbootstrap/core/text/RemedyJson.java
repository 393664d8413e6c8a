package io.github.etcdbootstrap.core.text;

import com.google.gson.JsonArray;
import io.github.etcdbootstrap.core.text.RemedyPart.Command;
import io.github.etcdbootstrap.core.text.RemedyPart.Condition;
import io.github.etcdbootstrap.core.text.RemedyPart.Words;
import java.util.ArrayList;
import java.util.List;

/** A remedy on its way from a Pi to `up`: a list with the kind, text and member of each part. */
public final class RemedyJson {
  private static final String WORDS = "WORDS";
  private static final String CONDITION = "CONDITION";

  private RemedyJson() {}

  /**
   * @param remedy the steps of one reader
   */
  public static String write(Remedy remedy) {
    JsonArray fields = new JsonArray();
    for (RemedyPart part : remedy.parts()) {
      if (part instanceof Words words) {
        List.of(WORDS, words.text(), "").forEach(fields::add);
      } else if (part instanceof Condition condition) {
        List.of(CONDITION, condition.text(), "").forEach(fields::add);
      } else if (part instanceof Command command) {
        String member = command.place().member().orElse("");
        List.of(command.kind().name(), command.line(), member).forEach(fields::add);
      }
    }
    return fields.toString();
  }

  public static Remedy read(String json) {
    List<String> fields = Json.readTexts("a message", json);
    List<RemedyPart> parts = new ArrayList<>();
    for (int i = 0; i + 2 < fields.size(); i += 3) {
      parts.add(part(fields.get(i), fields.get(i + 1), fields.get(i + 2)));
    }
    return new Remedy(parts);
  }

  /** A kind that only a newer program knows is shown as words. */
  private static RemedyPart part(String kind, String text, String member) {
    for (Command.Kind known : Command.Kind.values()) {
      if (known.name().equals(kind)) {
        return new Command(known, text, member.isEmpty() ? Place.HERE : Place.of(member));
      }
    }
    return kind.equals(CONDITION) ? new Condition(text) : new Words(text);
  }
}
