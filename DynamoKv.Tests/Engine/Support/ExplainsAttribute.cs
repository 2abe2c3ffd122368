namespace DynamoKv.Tests;

/// <summary>Marks a test that checks the claims in the explanations of the named scenarios.</summary>
[AttributeUsage(AttributeTargets.Method)]
internal sealed class ExplainsAttribute(params string[] scenarios) : Attribute
{
    public string[] Scenarios => scenarios;
}
