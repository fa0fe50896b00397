namespace FlowSim.Network;

/// <summary>Overrides a message's arrival time, or drops it; for adversarial schedules and tests.</summary>
/// <returns>The arrival; <see cref="SimTime.Never"/> loses the message.</returns>
internal delegate SimTime DeliverySchedule(in Delivery delivery);
