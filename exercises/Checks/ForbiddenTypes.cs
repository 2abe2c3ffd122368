using System.Reflection;
using System.Reflection.Emit;

namespace DynamoKv.Exercises.Checks;

/// <summary>
/// Finds the client's mergeable types in the compiled code of one solution and of the helpers that it uses, so that
/// one exercise does not fail because of another.
/// </summary>
internal static class ForbiddenTypes
{
    private const string Namespace = "DynamoKv.Client.Mergeable";

    private const BindingFlags Declared = BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic
        | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OperandType> Operands = typeof(OpCodes).GetFields()
        .Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value, code => code.OperandType);

    /// <param name="solution">The function that creates or runs the solution.</param>
    public static void RequireNoneIn(Delegate solution)
    {
        var visited = new HashSet<Type>();
        var pending = new Queue<Type>(ListTypes(solution.Method));
        while (pending.TryDequeue(out var type))
        {
            Require.That(
                type.Namespace != Namespace,
                $"The solution uses {type.Name} from {Namespace}, which the rules forbid. "
                + "Write the merge logic yourself.");
            if (!visited.Add(type))
            {
                continue;
            }

            Type?[] related = type.HasElementType ? [type.GetElementType()]
                : type.IsConstructedGenericType ? [type.GetGenericTypeDefinition(), .. type.GenericTypeArguments]
                : type.Assembly == solution.Method.Module.Assembly ? [type.BaseType, .. ListTypes(type)]
                : [];
            foreach (var other in related.OfType<Type>())
            {
                pending.Enqueue(other);
            }
        }
    }

    private static IEnumerable<Type> ListTypes(Type type) => type.GetFields(Declared).Select(field => field.FieldType)
        .Concat(type.GetMembers(Declared).OfType<MethodBase>().SelectMany(ListTypes));

    // Lambdas and async methods compile to types of their own, which the method's instructions name.
    private static IEnumerable<Type> ListTypes(MethodBase method)
    {
        var typeArguments = method.DeclaringType?.GetGenericArguments();
        var methodArguments = method.IsGenericMethod ? method.GetGenericArguments() : null;
        return ListTokens(method.GetMethodBody()?.GetILAsByteArray() ?? [])
            .SelectMany(token => method.Module.ResolveMember(token, typeArguments, methodArguments) switch
            {
                Type type => [type],
                MethodInfo called => [called.DeclaringType, .. called.GetGenericArguments()],
                var member => new[] { member?.DeclaringType },
            })
            .OfType<Type>();
    }

    private static IEnumerable<int> ListTokens(byte[] code)
    {
        for (var position = 0; position < code.Length;)
        {
            var first = code[position++];
            var operand = Operands[first == 0xFE ? unchecked((short)(0xFE00 | code[position++])) : first];
            if (operand is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineTok
                or OperandType.InlineType)
            {
                yield return BitConverter.ToInt32(code, position);
            }

            position += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(code, position)),
                _ => 4,
            };
        }
    }
}
