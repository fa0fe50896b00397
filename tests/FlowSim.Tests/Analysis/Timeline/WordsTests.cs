using FlowSim.Tests.Architecture;

namespace FlowSim.Tests.Timeline;

/// <summary>Timelines have words for whatever nodes state and send: a new kind without words fails here.</summary>
public sealed class WordsTests
{
    private static readonly NodeDirectory Directory = new(Some.World(views: 40));

    [Test]
    public void Every_notice_is_a_sentence_of_its_own()
    {
        string[] sentences = [.. CasesTests.Notices.Select(notice =>
            NoticeText.Describe(new TraceEvent(SimTime.Zero, new NodeId(0), notice), Directory))];
        Assert.That(sentences, Is.Unique.And.All.Matches<string>(text => !string.IsNullOrWhiteSpace(text)));
    }

    /// <remarks>A notice that names a view or a block would else be shown among those of another view.</remarks>
    [Test]
    public void A_notice_about_a_view_or_a_block_belongs_to_its_view()
    {
        foreach (Notice notice in CasesTests.Notices)
        {
            bool hasView = notice.GetType().GetProperties().Any(property => property.PropertyType == typeof(View)
                || property.PropertyType == typeof(Block));
            if (hasView) Assert.That(NoticeText.ViewOf(notice), Is.Not.Null, notice.GetType().Name);
        }
    }

    [Test]
    public void Every_kind_of_message_has_a_name() =>
        Assert.That(Enum.GetValues<MessageKind>().Select(MessageText.Describe), Is.Unique);
}
