<?xml version="1.0" encoding="utf-8"?>
<!-- Keeps the XML comments of the engine types that appear in the OpenAPI document. OpenApiCommentTests reports a missing type. -->
<xsl:stylesheet version="1.0" xmlns:xsl="http://www.w3.org/1999/XSL/Transform">
  <xsl:template match="/doc">
    <doc>
      <xsl:copy-of select="assembly" />
      <members>
        <xsl:copy-of select="members/member[
          contains(@name, ':DynamoKv.Engine.Experiments.Plans.Report') or
          contains(@name, ':DynamoKv.Engine.Scenarios.Running.RunMetrics')]" />
      </members>
    </doc>
  </xsl:template>
</xsl:stylesheet>
