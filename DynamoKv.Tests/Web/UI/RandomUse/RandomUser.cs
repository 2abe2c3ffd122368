using Microsoft.AspNetCore.Components;

namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>Operates random controls of a page, and records each action.</summary>
internal sealed class RandomUser(SimulatedTab tab, DeterministicRandom random, List<string> actions)
{
    private const double RepeatChance = 0.15;
    private const double NewControlChance = 0.7;
    private const double DoubleClickChance = 0.1;
    private const double WaitChance = 0.2;

    private HashSet<string> _seenNames = [];
    private string? _lastName;

    public void Act()
    {
        var controls = tab.FindControls();
        var control = Choose(controls);
        (_seenNames, _lastName) = ([.. controls.Select(one => one.Name)], control.Name);

        var events = control.ChooseEvents(random);
        var isDouble = random.NextBool(DoubleClickChance);
        var action = events[^1].Arguments is ChangeEventArgs change ? $"Enter '{change.Value}' in" : "Click";
        actions.Add($"{action} {control.Name}{(isDouble ? ", twice" : "")}");
        var occurrence = controls.TakeWhile(one => one != control).Count(one => one.Name == control.Name);
        tab.Operate(control.Name, occurrence, isDouble ? [.. events, .. events] : events);
        if (random.NextBool(WaitChance))
        {
            actions.Add("Wait");
            tab.Wait(TimeSpan.FromSeconds(1));
        }
    }

    /// <summary>
    /// Prefers what the last action revealed, such as a menu. Chooses an area first, so that a picture with many
    /// targets does not crowd out a form.
    /// </summary>
    private PageControl Choose(PageControl[] controls)
    {
        var preferred = random.NextBool(RepeatChance) ? Array.FindAll(controls, one => one.Name == _lastName)
            : random.NextBool(NewControlChance) ? Array.FindAll(controls, one => !_seenNames.Contains(one.Name))
            : [];
        var area = Pick((preferred.Length > 0 ? preferred : controls).GroupBy(one => one.Area).ToArray());
        return Pick(area.ToArray());
    }

    private T Pick<T>(T[] items) => items[random.NextInt32(items.Length)];
}
