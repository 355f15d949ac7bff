package org.martlet.control.layout;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.martlet.common.http.Endpoint;

/// New addresses for machines. No data moves, and everybody who applies it to the same record gets
/// the same rings.
///
/// @param moves by a machine's address or object server until now, its new address
public record Readdressing(Map<String, String> moves) {
  public Readdressing {
    moves = Map.copyOf(moves);
  }

  /// The address that a machine gets, if it is named.
  public Optional<String> of(Endpoint machine) {
    return Optional.ofNullable(moves.getOrDefault(machine.toString(), moves.get(machine.host())));
  }

  /// A machine's object server afterwards.
  public Endpoint after(Endpoint machine) {
    return new Endpoint(of(machine).orElse(machine.host()), machine.port());
  }

  /// Whether one machine gets the address that another has had. Then the addresses in a record do
  /// not show whether it has this change.
  public boolean overlaps(Layout layout) {
    return layout.members().stream()
        .map(Member::endpoint)
        .filter(machine -> !after(machine).equals(machine))
        .anyMatch(machine -> layout.member(after(machine)).isPresent());
  }

  /// The record with the new addresses. Machines that have them already stay as they are.
  ///
  /// @throws IllegalArgumentException if a machine is unknown, or two would have the same address
  public Layout applyTo(Layout layout) {
    moves.forEach(
        (name, address) -> {
          if (layout.members().stream().noneMatch(one -> hasMoved(one, name, address))) {
            layout.named(name);
          }
        });
    List<Member> moving = new ArrayList<>();
    for (Member member : layout.members()) {
      Endpoint after = after(member.endpoint());
      if (!after.equals(member.endpoint())) {
        moving.add(member);
        if (layout.members().stream().filter(o -> after(o.endpoint()).equals(after)).count() > 1) {
          throw new IllegalArgumentException(
              "two machines would have the address %s. If they have swapped, name both: %s=%s %s=%s"
                  .formatted(after, member.name(), after.host(), after, member.address()));
        }
      }
    }
    // By way of addresses that nobody has, so that machines can swap.
    Layout next = layout;
    for (Member member : moving) {
      next = next.replacing(member.endpoint(), at(member, between(member, moving)));
    }
    for (Member member : moving) {
      next =
          next.replacing(
              new Endpoint(between(member, moving), member.ports().object()),
              at(member, after(member.endpoint()).host()));
    }
    return next;
  }

  private static boolean hasMoved(Member member, String name, String address) {
    return member.address().equals(address) && !member.endpoint().toString().equals(name);
  }

  private static String between(Member member, List<Member> moving) {
    return "moving-" + moving.indexOf(member) + ".invalid";
  }

  private static Member at(Member member, String address) {
    return new Member(
        address,
        member.ports(),
        member
            .proxy()
            .map(
                proxy ->
                    proxy.host().equals(member.address())
                        ? new Endpoint(address, proxy.port(), proxy.plain())
                        : proxy),
        member.zone(),
        member.presence(),
        member.disks());
  }
}
