namespace DynamoKv.Exercises.Checks;

/// <summary>Stores texts, each in a key of its own.</summary>
internal interface IUploader
{
    Task UploadAsync(string key, string text);
}
