namespace DynamoKv.Web.Sessions.Library;

/// <summary>Where saved texts are kept by their names: a server's folder, or a browser's storage. Not thread-safe.</summary>
internal interface ITextStore
{
    /// <summary>All names, in no order.</summary>
    /// <exception cref="IOException">When the store can't be read.</exception>
    IEnumerable<string> Names();

    /// <summary>The bytes of a text; null: there is none, or none that was saved here.</summary>
    byte[]? Read(string name);

    /// <summary>Saves a text, and replaces the one of its name. When it returns, the text is kept.</summary>
    /// <exception cref="IOException">When the store does not take it.</exception>
    void Write(string name, string text);

    /// <summary>Deletes one; nothing happens when it is gone already.</summary>
    void Delete(string name);
}
