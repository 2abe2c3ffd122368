// Adds the results of experiments to a static site. The arguments are the site's folder and the scenario files.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Experiments;

PrecomputedRunWriter.Write(args[0], args[1..].Select(path => ScenarioReader.Require(File.ReadAllText(path))));
