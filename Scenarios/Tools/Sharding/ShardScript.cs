namespace FlowSim.Scenarios.Sharding;

/// <summary>A job script that makes a scheduler run a study in shards. No other FlowSim code knows about
/// schedulers.</summary>
/// <param name="Name">The scheduler's name on the command line.</param>
internal sealed record ShardScript(string Name, Func<ShardedStudy, string> WriteScript)
{
    /// <summary>All schedulers, the most common first.</summary>
    public static IReadOnlyList<ShardScript> All { get; } =
    [
        new("slurm", Slurm), new("parallel", Parallel), new("kubernetes", Kubernetes),
    ];

    private static string Slurm(ShardedStudy study) => $"""
        #!/bin/bash
        # {study.Title}
        # Submit it from this folder, which all nodes must share.{ArrayLimitNote(study)}
        #   submit:          sbatch THIS_FILE
        #   list missing:    {study.Executable} shards missing {study.Arguments} --parts {study.ShardCount}
        #   resubmit those:  sbatch --array=LIST THIS_FILE
        #   report:          {study.Executable} run {study.Arguments}
        #SBATCH --job-name=flowsim
        #SBATCH --array=1-{study.ShardCount}
        #SBATCH --cpus-per-task=1
        #SBATCH --mem={study.MemoryGibibytes}G
        #SBATCH --open-mode=append
        #SBATCH --output=%x-%a.log
        exec {study.ShardCommand("$SLURM_ARRAY_TASK_ID")}

        """;

    private static string ArrayLimitNote(ShardedStudy study) => !study.ExceedsDefaultArray ? ""
        : "\n# Note: Slurm's MaxArraySize usually ends an array at index 1000; "
            + "check 'scontrol show config', or lower --parts.";

    /// <summary>
    /// The script for GNU parallel. The commands are its input, not its template: in a template it replaces <c>{}</c>
    /// and <c>{#}</c>, also in paths and in <c>--workdir</c>.
    /// </summary>
    private static string Parallel(ShardedStudy study) => $$"""
        #!/bin/bash
        # {{study.Title}}
        # GNU parallel runs them on this machine, or on the machines in hosts.txt, which must share this folder.
        # Run this script again to simulate missing runs. For the report: {{study.Executable}} run {{study.Arguments}}
        read -r command <<'END'
        {{study.Executable}} run {{study.Arguments}}
        END
        [ -f hosts.txt ] && hosts=(--sshloginfile hosts.txt)
        for shard in $(seq {{study.ShardCount}}); do
          printf 'cd %q && %s --shard %s/{{study.ShardCount}} --workers 1\n' "$PWD" "$command" "$shard"
        done | parallel "${hosts[@]}"

        """;

    /// <summary>
    /// A shard's command, escaped because Kubernetes expands <c>$(NAME)</c> and <c>$$</c> in arguments. A user's dollar
    /// sign is inside single quotes, where appending two quotes prevents the expansion without affecting the shell.
    /// </summary>
    private static string KubernetesCommand(ShardedStudy study) => FormattableString.Invariant(
        $"{study.Executable} run {study.Arguments} ").Replace("$", "$''")
        + FormattableString.Invariant($"--shard \"$((JOB_COMPLETION_INDEX + 1))/{study.ShardCount}\" --workers 1");

    private static string Kubernetes(ShardedStudy study) => $$"""
        # {{study.Title}}
        # Replace the image and the volume claim below; the volume must hold this folder.
        # Delete and reapply the job to simulate missing runs. For the report: {{ReportCommand(study)}}
        apiVersion: batch/v1
        kind: Job
        metadata:
          name: flowsim
        spec:
          completionMode: Indexed
          completions: {{study.ShardCount}}
          parallelism: {{study.ShardCount}}
          backoffLimitPerIndex: 3
          podFailurePolicy:
            rules:
              - action: FailIndex     # invalid input or an internal error: a retry would fail too
                onExitCodes:
                  operator: In
                  values: [{{ExitCode.BadInput}}, {{ExitCode.Inconsistent}}]
              - action: Ignore        # the pod was evicted
                onPodConditions: [{ type: DisruptionTarget, status: "True" }]
          template:
            spec:
              restartPolicy: Never
              containers:
                - name: flowsim
                  image: registry.example/flowsim
                  workingDir: /flowsim/study
                  command: [/bin/sh, -c]
                  args:
                    - |
                      exec {{KubernetesCommand(study)}}
                  resources:
                    requests: { cpu: "1", memory: {{study.MemoryGibibytes}}Gi }
                    limits: { memory: {{study.MemoryGibibytes}}Gi }
                  volumeMounts: [{ name: study, mountPath: /flowsim/study }]
              volumes:
                - name: study
                  persistentVolumeClaim: { claimName: flowsim }

        """;

    private static string ReportCommand(ShardedStudy study) => $"{study.Executable} run {study.Arguments}";
}
