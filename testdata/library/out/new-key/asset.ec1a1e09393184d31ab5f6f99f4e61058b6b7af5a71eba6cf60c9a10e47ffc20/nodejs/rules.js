exports.loanDays = 21;
