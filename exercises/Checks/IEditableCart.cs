namespace DynamoKv.Exercises.Checks;

/// <summary>A cart from which a device can also remove items.</summary>
internal interface IEditableCart : ICart
{
    Task RemoveAsync(string item);
}
