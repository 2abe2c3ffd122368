namespace DynamoKv.Engine.Checking;

/// <summary>A property that must hold in every run, checked after each event and at the end of the run.</summary>
internal abstract class Invariant(CausalLedger ledger, RunVerdict verdict)
{
    protected CausalLedger Ledger => ledger;

    protected Expectations Expectations => ledger.Expectations;

    protected RunVerdict Verdict => verdict;

    /// <summary>Checks an event. The ledger has already processed the event.</summary>
    public virtual void CheckEvent(LogEntry entry)
    {
    }

    /// <summary>Checks the disks after the cluster has become quiescent.</summary>
    public virtual void CheckFinalState(FinalState state)
    {
    }

    protected void ReportViolation(string message, params ReadOnlySpan<long> eventNumbers) =>
        verdict.Add(new Violation(GetType().Name, message, [.. eventNumbers]));

    /// <summary>Reports a violation, or records the exemption that allows the harm.</summary>
    protected void ReportUnlessExempt(Exemption? exemption, string message, params ReadOnlySpan<long> eventNumbers)
    {
        if (exemption is null || (Expectations.RefusesExemptions && exemption != Exemption.WeakQuorums))
        {
            ReportViolation(message, eventNumbers);
        }
        else
        {
            verdict.Exemptions.Add(exemption);
        }
    }
}
