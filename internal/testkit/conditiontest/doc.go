// Package conditiontest asks a source of conditions once, without the list that a node keeps.
package conditiontest
