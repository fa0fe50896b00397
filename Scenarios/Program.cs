using FlowSim.Scenarios.Commands;

return FlowSimApp.Run(args);
