namespace DynamoKv.Web.Sessions.Library;

/// <summary>Stores named text files in a server folder or in browser storage. Not thread-safe.</summary>
internal interface ITextStore
{
    /// <summary>Returns the names of all stored files, in no particular order.</summary>
    /// <exception cref="IOException">The store cannot be read.</exception>
    IEnumerable<string> GetNames();

    /// <summary>Returns a file's contents, or null if no valid file has that name.</summary>
    byte[]? Read(string name);

    /// <summary>Creates or overwrites a file. The text is persisted before this method returns.</summary>
    /// <exception cref="IOException">The store cannot be written.</exception>
    void Write(string name, string text);

    void Delete(string name);
}
