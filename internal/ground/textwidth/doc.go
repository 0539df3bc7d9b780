// Package textwidth says how many columns a text takes, as package uniseg does. It does not wrap texts.
package textwidth
