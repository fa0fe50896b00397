// As many test classes at a time as there are cores. Tests of one class may share its fields, and follow each other.
[assembly: Parallelizable(ParallelScope.Fixtures)]
