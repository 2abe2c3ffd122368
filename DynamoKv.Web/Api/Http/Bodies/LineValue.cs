namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>Decodes the fields 'value' and 'encoding' of a line in a batch or an import.</summary>
internal static class LineValue
{
    /// <summary>Returns the bytes to store.</summary>
    /// <exception cref="ApiException">The encoding is unknown, or the value is malformed or too large.</exception>
    public static byte[] Decode(string value, string? encoding)
    {
        var bytes = encoding switch
        {
            null or "utf8" => Encoding.UTF8.GetBytes(value),
            "base64" => DecodeBase64(value),
            _ => throw ApiException.BadRequest(
                $"Unknown encoding '{InputExcerpt.Truncate(encoding)}'. Use utf8 or base64."),
        };
        RequestBody.ValidateValueSize(bytes.Length);
        return bytes;
    }

    private static byte[] DecodeBase64(string text)
    {
        var bytes = new byte[text.Length];
        return Convert.TryFromBase64String(text, bytes, out var length)
            ? bytes[..length]
            : throw ApiException.BadRequest("The field 'value' is not valid base64.");
    }
}
