// Adds the manual and the results of experiments to a static site.
// The arguments are the site's folder and the scenario files.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Manual;
using DynamoKv.Web.Sessions.Experiments;
using DynamoKv.Web.Sessions.Links;

ManualSite.BuiltIn.WriteTo(Path.Combine(args[0], ManualAddress.Folder));
PrecomputedRunWriter.Write(args[0], args[1..].Select(path => ScenarioReader.Require(File.ReadAllText(path))));
