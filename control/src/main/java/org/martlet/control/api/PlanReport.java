package org.martlet.control.api;

import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;

/// The output of `martlet cluster apply --json`. Machines and figures are those after the changes.
///
/// @param bytes to copy
/// @param meanwhile what the failure of a machine costs while the data moves
@JsonPropertyOrder({"machines", "figures"})
public record PlanReport(
    List<LayoutReport.Machine> machines,
    @JsonUnwrapped LayoutReport.Figures figures,
    List<String> changes,
    int steps,
    long bytes,
    long seconds,
    String meanwhile,
    double lostShare) {}
