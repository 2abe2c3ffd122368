using System.CommandLine;
using System.CommandLine.Parsing;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli;

/// <summary>
/// The base class for dynamokv commands. Extends System.CommandLine with help notes, "did you mean" hints and stricter
/// argument parsing.
/// </summary>
internal abstract class CliCommand : Command
{
    protected CliCommand(string name, string description)
        : base(name, description) =>
        SetAction((result, cancellationToken) => RunAsync(result, CommandContext.FromParseResult(result), cancellationToken));

    /// <summary>The text printed after the generated help, such as examples and exit codes.</summary>
    public abstract string HelpNotes { get; }

    /// <summary>The name used in error messages, such as "admin status".</summary>
    protected virtual string FullName => Name;

    /// <summary>True if the positional arguments are paths, in which a leading "~/" is the home folder.</summary>
    protected virtual bool HasPathArguments => false;

    protected string HelpHint => SpellingSuggestions.FormatHelpHint(FullName);

    /// <summary>Returns true if everything after the argument is positional, even if it starts with '-'.</summary>
    public virtual bool EndsOptions(string argument) => false;

    /// <summary>
    /// Rewrites arguments into an unambiguous form: options first, as --name=value, then "--" and the positional
    /// arguments. Otherwise, the parser would treat a misspelled option as a positional argument, and use the next
    /// argument as the value of an empty "--name=". Also expands "~/" in each option whose value is named "file",
    /// "folder" or "path".
    /// </summary>
    /// <param name="given">Receives the value of each option.</param>
    /// <exception cref="SettingException">An option is unknown or has no value.</exception>
    public IEnumerable<string> Normalize(string[] arguments, RepeatedOptions given)
    {
        List<string> options = [], positionals = [];
        var remaining = new Queue<string>(arguments);
        while (remaining.TryDequeue(out var argument))
        {
            if (EndsOptions(argument))
            {
                positionals.AddRange(remaining);
                break;
            }

            var separator = argument.IndexOf('=', StringComparison.Ordinal);
            var name = separator > 0 ? argument[..separator] : argument;
            var value = separator > 0 ? argument[(separator + 1)..] : null;
            var option = Options.FirstOrDefault(candidate => candidate.Name == name);
            if (option is null && !IsSetting(name))
            {
                positionals.Add(IsPositional(argument) ? argument : throw CreateUnknownArgumentError(argument, name));
            }
            else if (option is { Arity.MaximumNumberOfValues: 0 })
            {
                options.Add(value is null ? name : NormalizeFlag(option, value));
                if (option is SettingOption setting)
                {
                    given.Add(setting, value is null ? setting.FlagValue! : options[^1][(setting.Key.Length + 1)..]);
                }
            }
            else
            {
                value ??= remaining.TryDequeue(out var next) && IsOptionValue(next)
                    ? next
                    : throw SpellingSuggestions.CreateMissingValueError(FullName, name);

                value = option?.HelpName is "file" or "folder" or "path" ? HomePath.Expand(value) : value;
                if (option is null)
                {
                    given.Add(name[2..], name, value);
                }
                else
                {
                    given.Add(option, value);
                }

                // A setting is passed as "Key=value", without dashes, so that it can never match an option.
                var joined = $"{(option is null ? name[2..] : name)}={value}";
                options.AddRange(option is not null && value.Length == 0 ? [name, value] : new[] { joined });
            }
        }

        return [.. options, "--", .. positionals.Select(text => HasPathArguments ? HomePath.Expand(text) : text)];
    }

    /// <summary>Validates a parse result. Override this method to add rules that involve several options.</summary>
    /// <param name="arguments">The arguments after the command name, as the user typed them.</param>
    /// <exception cref="SettingException">A value is invalid, or the number of arguments is wrong.</exception>
    public virtual ParsedCommandLine Validate(ParseResult result, string[] arguments)
    {
        if (result.Errors.Count == 0)
        {
            return new ParsedCommandLine(result, arguments);
        }

        var invalidValue = result.Errors.FirstOrDefault(error => error.SymbolResult is OptionResult);
        throw new SettingException(invalidValue?.Message ?? FormatArgumentCountError(result));
    }

    protected abstract Task<int> RunAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken);

    protected virtual string FormatArgumentCountError(ParseResult result) => result.Errors[0].Message;

    /// <summary>Returns true if an unrecognized option name should be treated as a configuration setting.</summary>
    protected virtual bool IsSetting(string name) => false;

    /// <summary>Returns true if an unrecognized argument should be treated as positional.</summary>
    protected virtual bool IsPositional(string argument) => Arguments.Count > 0 && !argument.StartsWith('-');

    protected virtual bool IsOptionValue(string argument) => !argument.StartsWith("--", StringComparison.Ordinal);

    /// <summary>Returns the normalized form of "--flag=value". By default, a flag does not accept a value.</summary>
    protected virtual string NormalizeFlag(Option flag, string value) =>
        throw CreateUnknownArgumentError($"{flag.Name}={value}", flag.Name);

    /// <summary>Creates the exception for a rejected argument. The name is the part before any '='.</summary>
    protected virtual SettingException CreateUnknownArgumentError(string argument, string name) =>
        SpellingSuggestions.CreateUnknownOptionError(FullName, argument, [.. Options.Select(option => option.Name)]);

    protected string SuggestCorrection(string name) => ServerOptions.SuggestSettingName(name.TrimStart('-')) is { } setting
        ? $"Did you mean '--{setting}'?"
        : SpellingSuggestions.FormatSuggestion(name, Options.Select(option => option.Name), HelpHint);

    protected void AddOptions(params IEnumerable<Option> options)
    {
        foreach (var option in options)
        {
            Add(option);
        }
    }
}
