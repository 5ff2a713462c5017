/** Benchmarks of single parts of the program, in one process. Most use JMH. */
package grapevine.benchmark.micro;
