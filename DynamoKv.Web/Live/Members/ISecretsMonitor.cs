namespace DynamoKv.Web.Live.Members;

/// <summary>Describes the local node's secrets for its report. Thread-safe.</summary>
internal interface ISecretsMonitor
{
    SecretsStatus GetStatus();
}
