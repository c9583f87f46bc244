// Package exit has the exit codes of gossip, their section in the help of a command, and the report of an error as
// users see it. The kind of an error decides its code; see [ReportOf].
package exit
