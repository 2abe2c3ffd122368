// Layering test fixture: a namespace that deliberately belongs to no layer group.
namespace DynamoKv.Tests.Architecture.Wrong.Engine.Attic;

internal sealed class FolderWithoutARoom;
