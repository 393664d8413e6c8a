package io.github.etcdbootstrap.core.conf;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The notes on the owner's template.
 *
 * @param first those for `plan`, and for the first run with that template
 * @param later those for all other runs: only the dangerous keys
 */
public record TemplateNotes(List<String> first, List<String> later) {
  public static final TemplateNotes NONE = new TemplateNotes(List.of(), List.of());

  public static TemplateNotes of(TemplateLint template, Optional<String> missingProtections) {
    return new TemplateNotes(
        Stream.concat(template.leftOutLine().stream(), missingProtections.stream()).toList(),
        template.unsafeLine().stream().toList());
  }
}
