using System.CommandLine;

namespace DynamoKv.Web.Cli;

/// <summary>An option whose value is a list with commas, to which each repetition of the option adds.</summary>
internal sealed class ListOption : Option<string>
{
    public ListOption(string name, string valueName, string description)
        : base(name)
    {
        (HelpName, Description) = (valueName, description);
        Arity = ArgumentArity.ExactlyOne;
        // Allows the option to be repeated. Each occurrence still takes one value.
        AllowMultipleArgumentsPerToken = true;
        CustomParser = result => string.Join(',', result.Tokens.Select(token => token.Value));
    }
}
