// Package office publishes a city's declarations for an officer. The commands and the desk both
// use it. It prints nothing and asks nothing: the caller shows what it returns.
//
// Read files with [Load], or wrap drafts with [Composed]. Fill in an [Office] with the officer's
// key and the connection to the city's node. [Office.Prepare] then returns a [Plan]: the numbered
// drafts, what they change, and the rules that they break. Once the officer has agreed to it,
// [Office.Send] signs and sends the drafts, and saves their receipts.
//
// Send saves what it has signed in NAME.pending before it sends it. After any error, prepare and
// send the same source again: the same bytes go out, so nothing is published twice. A long source
// goes in batches, each after those that it links to. [Plan.Standing] says how far it has come.
//
// In a city that asks for two signatures, Send returns client.ErrWaiting. A colleague reads the
// batch with [Office.Waiting], and then calls [Office.Approve] or [Office.Reject].
//
// Prepare, Resend and Approve refuse what the city's stop list has. [Office.ExchangeStopList] brings the
// folder's copy of that list up to date, which a caller does before it plans a table.
//
// The town keeps a card of what it has decided about each table, which [Office.Tables] reads. Prepare
// holds a table's drafts against those cards, and refuses rows that nobody has called public. Send writes
// the next card before it signs. [Office.Decide] writes it if there is nothing to sign.
//
// The package does not open keys, choose what to trust, or wait for witnesses.
package office
