# Draws the tables of gossip.sh. The arguments are its folder of results, and the folder for the pictures.
set terminal svg size 560,340 font "sans-serif,12" background "white"
set style data linespoints
set for [i = 1:4] linetype i linewidth 2 pointtype 7 pointsize 0.5 linecolor rgb word("#0072b2 #d55e00 #009e73 #666666", i)
set grid ytics linecolor "#dddddd" dashtype solid
set border 3
set tics nomirror
set key top left reverse Left autotitle columnheader
set yrange [0:]

set output ARG2 . "/gossip-capacity.svg"
set xlabel "replica managers"
set ylabel "calls a second (estimate)"
set xtics (1, 3, 5, 9)
plot for [i = 5:2:-1] ARG1 . "/capacity" using 1:i title columnheader(i) . " queries"

set output ARG2 . "/gossip-messages.svg"
set ylabel "messages for each update"
set xtics (3, 5, 9, 17, 33)
simulated = ARG1 . "/simulated"
plot simulated index 0 every ::0::4 using 1:4 linetype 1 title "one client", \
  simulated index 0 every ::0::4 using 1:5 linetype 1 dashtype 2 title "2 + (R - 1)/G", \
  simulated index 0 every ::5 using 1:4 linetype 2 title "15 clients", \
  simulated index 0 every ::5 using 1:5 linetype 2 dashtype 2 title "2 + (R - 1)/G"

set output ARG2 . "/gossip-staleness.svg"
set xlabel "interval between checks, ms"
set ylabel "mean time after the first record, ms"
set xtics autofreq
set xrange [0:]
plot simulated index 1 using 1:3 title "executed, with a link to only one peer", \
  simulated index 1 using 1:4 title "settled, with all links", \
  simulated index 1 using 1:2 title "executed, with all links"
