// Lets .NET start over plain HTTP. The page and each worker must run this script before they load the runtime.
// Browsers hide crypto.subtle there, and the loader requires its type to be "object" (dotnet/runtime#133695).
// Null passes that check, and the runtime still treats the API as absent. It needs it only for a cache that the site does not use.
if (!self.crypto.subtle) self.crypto.subtle = null;
