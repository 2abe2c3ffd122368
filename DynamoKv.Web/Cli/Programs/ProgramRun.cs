using DynamoKv.Engine.Testing;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>One run of a program, as its test cluster saw it and as its process ended.</summary>
internal sealed record ProgramRun(WorldRunResult Result, ProgramExit Exit);
