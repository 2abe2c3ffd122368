// Reads a scenario and a CSV history, for which the engine must load YamlDotNet and CsvHelper.
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Scenarios;

public static class FileReading
{
    public static string Read()
    {
        var scenario = ScenarioReader.Require("dynamokv: 2\nname: example\n");
        var recorded = RecordedHistory.Read("client,call,key,value,start_ms,end_ms,outcome\nann,write,k,1,0,5,ok\nbob,read,k,1,6,9,ok\n"u8);
        return $"{scenario.Name}: {System.Linq.Enumerable.Count(recorded.History.Rows)} operations";
    }
}
